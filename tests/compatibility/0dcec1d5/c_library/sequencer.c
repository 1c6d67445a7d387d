/* A replicated log in its simplest form: process 0 gives each command an index, and the others ask it for the next entry.
 * With -DFORGETFUL it does not write to its disk, and so gives an index twice after a restart. */
#include <string.h>

#include "faultline.h"

struct entry {
  uint64_t index, size;
  char command[112];
};
static struct entry* entries;
static uint64_t count;

static void commit(const struct entry* e) {
  entries = realloc(entries, (count + 1) * sizeof *e);
  entries[count++] = *e;
#ifndef FORGETFUL
  fl_store(e->index, e, sizeof *e);
#endif
  fl_commit(e->index, e->command, e->size);
}

int main(void) {
  for (int self = 0;;) {
    void* bytes;
    const struct fl_frame event = fl_next(&bytes);
    const uint64_t* index = bytes;
    if (event.kind == FL_STORED) commit(bytes);
    if (event.kind == FL_START) {
      self = event.process;
      fl_leader(0, 1);
    }
    if (event.kind == FL_APPEND && event.size <= sizeof entries->command) {
      struct entry e = {count + 1, event.size, {0}};
      memcpy(e.command, bytes, event.size);
      commit(&e);
    }
    if (event.kind == FL_MESSAGE && self == 0)
      for (uint64_t i = *index; i < count; ++i) fl_send(event.process, &entries[i], sizeof *entries);
    if (event.kind == FL_MESSAGE && self != 0 && *index == count + 1) commit(bytes);
    if ((event.kind == FL_START || event.kind == FL_TIMER) && self != 0) {
      fl_send(0, &count, sizeof count);
      fl_set_timer(5 + rand() % 10);
    }
  }
}
