// file_store MODE [PRAGMAS]: a set of integers behind RESP. The mode "safe" is correct on every file system, "sqlite"
// is as safe as its pragmas, and each other mode contains one bug.
#include <assert.h>
#include <dirent.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const char* mode;
static long members[10000];
static int count;
static sqlite3* db;

static int is(const char* name) { return strcmp(mode, name) == 0; }

/// Campaigns inject storage errors, and ignoring one would be another bug.
static long checked(long result) {
  if (result < 0) exit(1);
  return result;
}

static void sync_path(const char* path) {
  const int file = checked(open(path, O_RDONLY));
  checked(fsync(file));
  close(file);
}

static void load_files(void) {
  char newest[256] = "state";
  DIR* directory = opendir(".");
  if (!directory) exit(1);
  for (struct dirent* entry = readdir(directory); entry; entry = readdir(directory))
    if (entry->d_name[0] == 'v') strcpy(newest, entry->d_name);  // the bug of "listing"
  const int file = checked(open(newest, O_RDONLY | O_CREAT, 0644));
  const long size = lseek(file, 0, SEEK_END);
  if (pread(file, members, sizeof members, 0) != size) exit(1);
  count = size / sizeof(long);
}

static void save_files(void) {
  char name[32] = "state";
  if (is("listing")) sprintf(name, "v%08d", count);
  const int file = checked(open(is("truncate") ? name : "new", O_WRONLY | O_CREAT | O_TRUNC, 0644));
  for (size_t done = 0; done < count * sizeof(long);)
    done += checked(write(file, (const char*)members + done, count * sizeof(long) - done));
  if (!is("no-file-sync")) checked(fsync(file));
  close(file);
  if (is("unlink")) unlink(name);
  if (!is("truncate")) checked(rename("new", name));
  if (!is("no-directory-sync")) sync_path(is("own-name") ? name : ".");
}

static int add_row(void* unused, int columns, char** values, char** names) {
  members[count++] = atol(values[0]);
  return 0;
}

static int is_corrupt(void* unused, int columns, char** values, char** names) { return strcmp(values[0], "ok"); }

static void sql(const char* text, sqlite3_callback row) { assert(sqlite3_exec(db, text, row, 0, 0) == SQLITE_OK); }

static void load_sqlite(const char* pragmas) {
  sqlite3_open("db", &db);
  sql(pragmas, 0);
  sql("create table if not exists t(v unique, padding)", 0);
  sql("pragma integrity_check", is_corrupt);
  sql("select v from t", add_row);
}

/// Formats and parses the record of a lock file.
static void check_lock_record(void) {
  const time_t now = time(0);
  char record[32];
  const int pid = is("short-pid") ? (unsigned short)getpid() : getpid();
  sprintf(record, is("unpadded-hour") ? "%d %d" : "%02d %d", gmtime(&now)->tm_hour, pid);
  assert(atoi(record + 3) == getpid());
}

static int respond(const char* request, char* response) {
  if (sscanf(request, "*3 $4 SADD $3 set $%*d %ld", &members[count]) == 1) {
    ++count;
    if (db) sql(sqlite3_mprintf("insert into t values(%ld, randomblob(3000))", members[count - 1]), 0);
    else save_files();
    return sprintf(response, ":1\r\n");
  }
  if (strcmp(request, "TIME\n") == 0) {
    struct timeval now;
    gettimeofday(&now, 0);
    return sprintf(response, "%ld%06ld\n", now.tv_sec, now.tv_usec);
  }
  int size = sprintf(response, "*%d\r\n", count);
  for (int i = 0; i < count; ++i) size += sprintf(response + size, ":%ld\r\n", members[i]);
  return size;
}

/// A read may return only a part of the request, which has a line, and two more for each of its words.
static int read_request(int socket, char request[256]) {
  for (int size = 0, lines = 0; lines <= (request[0] == '*' ? 2 * atoi(request + 1) : 0); ++size) {
    if (size == 255 || read(socket, request + size, 1) != 1) return 0;
    lines += request[size] == '\n';
  }
  return 1;
}

int main(int argc, char** argv) {
  mode = argv[1];
  check_lock_record();
  if (is("sqlite")) load_sqlite(argv[2]);
  else load_files();
  sync();  // a kill may have left unsynced members, which reads are about to return

  struct pollfd sockets[256] = {{socket(AF_INET, SOCK_STREAM, 0), POLLIN}};
  const struct sockaddr_in address = {AF_INET, htons(6379)};
  setsockopt(sockets[0].fd, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
  assert(bind(sockets[0].fd, (const struct sockaddr*)&address, sizeof address) == 0);
  listen(sockets[0].fd, 16);
  for (int used = 1; poll(sockets, used, -1) > 0;) {
    if (sockets[0].revents) sockets[used++] = (struct pollfd){accept(sockets[0].fd, 0, 0), POLLIN};
    for (int i = used - 1; i > 0; --i) {
      if (!sockets[i].revents) continue;
      static char response[1 << 18];
      char request[256] = "";
      if (read_request(sockets[i].fd, request)) {
        send(sockets[i].fd, response, respond(request, response), MSG_NOSIGNAL);
      } else {
        close(sockets[i].fd);
        sockets[i] = sockets[--used];
      }
    }
  }
}
