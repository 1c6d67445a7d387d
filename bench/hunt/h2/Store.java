// An adapter for list-append transactions on H2's MVStore. After an error the store is closed, so the program exits.
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.io.File;
import java.util.Scanner;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;

public class Store {
  public static void main(String[] arguments) {
    try {
      MVStore store = new MVStore.Builder().fileName("store.db").autoCommitDisabled().open();
      MVMap<String, String> lists = store.openMap("lists");
      System.out.println("{\"type\": \"ready\"}");
      for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
        JsonArray steps = JsonParser.parseString(input.nextLine()).getAsJsonObject().getAsJsonArray("value");
        if (new File("/dev/shm/maintain").delete()) store.compactFile(100);
        for (JsonElement element : steps) {
          JsonArray step = element.getAsJsonArray();
          String key = step.get(1).getAsString();
          JsonArray list = JsonParser.parseString(lists.getOrDefault(key, "[]")).getAsJsonArray();
          if (step.get(0).getAsString().equals("r")) {
            step.set(2, list);
          } else {
            list.add(step.get(2));
            lists.put(key, list.toString());
          }
        }
        store.commit();
        store.sync();
        System.out.println("{\"type\": \"ok\", \"value\": " + steps + "}");
      }
    } catch (MVStoreException error) {
      System.err.println(error);
      System.exit(1);
    }
  }
}
