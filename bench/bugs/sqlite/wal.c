// wal: two writers and a checkpointer share an SQLite database in WAL mode, as threads, or as processes with an argument.
// Afterwards the database must be intact, and have every committed row.
#include <pthread.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

enum { writers = 2, rows = 150 };

static void fail(sqlite3* db, const char* what) {
  fprintf(stderr, "%s: %s\n", what, sqlite3_errmsg(db));
  exit(1);
}

static void run(sqlite3* db, const char* sql) {
  for (int result; (result = sqlite3_exec(db, sql, 0, 0, 0)) != SQLITE_OK; usleep(1000))
    if (result != SQLITE_BUSY && result != SQLITE_PROTOCOL) fail(db, sql);
}

static sqlite3* connect(void) {
  sqlite3* db;
  sqlite3_open("test.db", &db);
  run(db, "pragma journal_mode=wal; pragma synchronous=normal");
  return db;
}

static void* work(void* role) {
  sqlite3* db = connect();
  unsigned seed = (long)role + getpid();
  for (int i = 0; i < (role ? rows : 4 * rows); ++i) {
    if (role) run(db, "insert into t values(randomblob(abs(random()) % 9000))");
    else sqlite3_wal_checkpoint(db, 0);
    usleep(rand_r(&seed) % (role ? 24000 : 6000));
  }
  sqlite3_close(db);
  return 0;
}

static int expect(void* wanted, int columns, char** values, char** names) {
  if (strcmp(values[0], wanted) == 0) return 0;
  fprintf(stderr, "%s is %s, and not %s\n", names[0], values[0], (char*)wanted);
  exit(1);
}

int main(int count, char** arguments) {
  sqlite3* db = connect();
  run(db, "create table t(x)");
  sqlite3_close(db);
  pthread_t threads[writers + 1];
  for (long role = 0; role <= writers; ++role)
    if (count == 1) pthread_create(&threads[role], 0, work, (void*)role);
    else if (fork() == 0) exit(work((void*)role) != 0);
  for (int role = 0, status = 0; role <= writers; ++role)
    if (count == 1) pthread_join(threads[role], 0);
    else if (wait(&status) < 0 || status != 0) return 1;
  char total[16];
  snprintf(total, sizeof total, "%d", writers * rows);
  db = connect();
  if (sqlite3_exec(db, "pragma integrity_check", expect, "ok", 0) || sqlite3_exec(db, "select count(*) from t", expect, total, 0))
    fail(db, "check");
}
