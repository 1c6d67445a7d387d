import java.io.*;
import java.net.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.regex.*;

public class Node {
  static final Set<Long> values = new ConcurrentSkipListSet<>();
  static final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);
  static final ExecutorService pool = Executors.newCachedThreadPool();

  /** The words or numbers of a member of a line of JSON. */
  static List<String> member(String line, String name) {
    Matcher found = Pattern.compile("\"" + name + "\": ?(\\[[^]]*|[^,}]*)").matcher(line);
    return found.find() ? Pattern.compile("\\w+").matcher(found.group(1)).results().map(r -> r.group()).toList()
                        : List.of();
  }

  static void send(String from, String to, String body) {
    System.out.println("{\"src\":\"" + from + "\",\"dest\":\"" + to + "\",\"body\":{" + body + "}}");
  }

  static void hear(String line) {
    String type = member(line, "type").get(0), me = member(line, "dest").get(0);
    for (String name : List.of("message", "messages")) member(line, name).forEach(v -> values.add(Long.valueOf(v)));
    if (type.equals("gossip")) return;
    send(me, member(line, "src").get(0), "\"type\":\"" + type + "_ok\",\"in_reply_to\":" +
        member(line, "msg_id").get(0) + (type.equals("read") ? ",\"messages\":" + values : ""));
    for (String other : member(line, "node_ids"))
      repeat(() -> send(me, other, "\"type\":\"gossip\",\"messages\":" + values));
  }

  static void repeat(Runnable task) { timer.scheduleWithFixedDelay(task, 200, 200, TimeUnit.MILLISECONDS); }

  static Void ask(String name) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(name, 7000), 500);
      socket.setSoTimeout(500);
      String question = UUID.randomUUID().toString();
      socket.getOutputStream().write((question + "\n").getBytes());
      if (question.equals(new BufferedReader(new InputStreamReader(socket.getInputStream())).readLine()))
        System.out.println("heard " + name);
    }
    return null;
  }

  public static void main(String[] arguments) throws IOException {
    if (arguments.length == 0)
      new BufferedReader(new InputStreamReader(System.in)).lines().forEach(line -> pool.execute(() -> hear(line)));
    for (String name : arguments[0].split(",")) repeat(() -> pool.submit(() -> ask(name)));
    try (ServerSocket listener = new ServerSocket(7000)) {
      while (true) {
        Socket socket = listener.accept();
        pool.submit(() -> {
          try (socket) { return socket.getInputStream().transferTo(socket.getOutputStream()); }
        });
      }
    }
  }
}
