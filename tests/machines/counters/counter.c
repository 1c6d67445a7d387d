// counter BUG: a RESP counter with one of the bugs that tests/machines/saved_failures describes.
#include <fcntl.h>
#include <netinet/in.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { FIXED = 0, STARTUP_MS = 0 };
static const char* mode;
static int file;
static atomic_long value, locked_at;

static int is_mode(const char* name) { return strcmp(mode, name) == 0; }
static int has_bug(const char* name) { return !FIXED && is_mode(name); }

static long now_ms(void) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void lock(void) {
  while (!has_bug("race")) {
    long since = locked_at;
    const int is_free = since == 0 || (has_bug("lease") && now_ms() - since > 30);
    if (is_free && atomic_compare_exchange_strong(&locked_at, &since, now_ms())) return;
    usleep(2000);
  }
}

static void store(long total) {
  if (has_bug("truncate") && (ftruncate(file, 0) != 0 || fsync(file) != 0)) abort();
  if (pwrite(file, &total, sizeof total, 0) < 0) abort();
  if (!has_bug("unsynced")) fsync(file);
}

static void* serve(void* argument) {
  const int peer = (int)(long)argument;
  for (;;) {
    char text[99];
    const ssize_t size = read(peer, text, sizeof text);
    if (size < 3) return NULL;
    lock();
    const long total = value + (text[1] == '3' ? text[size - 3] - '0' : 0);
    now_ms();
    if (is_mode("lease")) {
      usleep(1000);
      usleep(1000);
    } else if (!is_mode("race")) {
      store(has_bug("behind") ? value : total);
    }
    value = total;
    locked_at = 0;
    send(peer, text, snprintf(text, sizeof text, ":%ld\r\n", total), MSG_NOSIGNAL);
  }
}

int main(int count, char** arguments) {
  mode = arguments[count - 1];
  usleep(STARTUP_MS * 1000);
  file = open("counter", O_RDWR | O_CREAT, 0600);
  long stored = 0;
  if (read(file, &stored, sizeof stored) < 0) return 1;
  value = stored;
  const int listener = socket(AF_INET, SOCK_STREAM, 0), yes = 1;
  const struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(6379)};
  setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  if (bind(listener, (const struct sockaddr*)&address, sizeof address) != 0 || listen(listener, 16) != 0) return 1;
  for (pthread_t thread;;) pthread_create(&thread, NULL, serve, (void*)(long)accept(listener, NULL, NULL));
}
