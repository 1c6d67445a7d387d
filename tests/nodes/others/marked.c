/* A node in C for Maelstrom's workload echo, with marks. With PLAIN it has none, and with MISTAKE it writes that line. */
#include <string.h>

#include "faultline.h"

/* Prints the value of a member of the line. It must be a number, or a text without a comma or a brace. */
static void print_member(const char* line, const char* key) {
  const char* value = strstr(line, key);
  value = value ? value + strlen(key) : "0";
  printf("%.*s", (int)strcspn(value, ",}"), value);
}

int main(void) {
  char line[1000];
  for (int number = 0; fgets(line, sizeof line, stdin); ++number) {
#ifndef PLAIN
    FL_ALWAYS(line[0] == '{', "a message is an object");
    FL_SOMETIMES(number > 0, "a second message comes");
    FL_SOMETIMES(line[1] == '}', "a message is empty");
    if (line[0] == '[') FL_SOMETIMES(1, "a list comes");
    if (line[0] == '<') FL_UNREACHABLE("XML comes");
    if (number == 0) fprintf(stderr, "faultline-mark declare sometimes [number %d]\n", 7);
#endif
#ifdef MISTAKE
    if (number == 2) fputs(MISTAKE "\n", stderr);
#endif
    printf("{\"src\":");
    print_member(line, "\"dest\":");
    printf(",\"dest\":");
    print_member(line, "\"src\":");
    printf(",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":", number == 0 ? "init" : "echo");
    print_member(line, "\"msg_id\":");
    if (number > 0) {
      printf(",\"echo\":");
      print_member(line, "\"echo\":");
    }
    puts("}}");
    fflush(stdout);
  }
}
