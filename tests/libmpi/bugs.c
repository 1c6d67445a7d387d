// Small MPI programs for three ranks, by name. verdicts.py finds the lines that they mark with "here".
#include <mpi.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define WORLD MPI_COMM_WORLD
#define IGNORE MPI_STATUS_IGNORE
static int rank, value, large[2000];

static void cycle(void) {
  MPI_Recv(&value, 1, MPI_INT, (rank + 2) % 3, 5, WORLD, IGNORE);  // here: cycle
  MPI_Send(&value, 1, MPI_INT, (rank + 1) % 3, 5, WORLD);
}

static void wrong_tag(void) {
  MPI_Request request;
  if (rank == 1) MPI_Send(&value, 1, MPI_INT, 0, 4, WORLD);
  if (rank != 0) return;
  MPI_Irecv(&value, 1, MPI_INT, 1, 3, WORLD, &request);
  MPI_Wait(&request, IGNORE);  // here: wrong_tag
}

static void send_first(int count) {
  MPI_Send(large, count, MPI_INT, (rank + 1) % 3, 0, WORLD);
  MPI_Recv(large, count, MPI_INT, (rank + 2) % 3, 0, WORLD, IGNORE);
}
static void small_sends(void) { send_first(1010); }
static void large_sends(void) { send_first(1011); }
static void sends_to_itself(void) {
  MPI_Send(large, 243, MPI_INT, rank, 0, WORLD);
  MPI_Recv(large, 243, MPI_INT, rank, 0, WORLD, IGNORE);
}

// Rank 2 sends much later than rank 1, but MPI promises no order between them.
static void race(void) {
  MPI_Status status;
  value = 40 + rank;
  if (rank == 2) sleep(5);
  if (rank > 0) MPI_Send(&value, 1, MPI_INT, 0, 7, WORLD);
  if (rank > 0) return;
  MPI_Recv(&value, 1, MPI_INT, MPI_ANY_SOURCE, 7, WORLD, &status);
#ifdef FIXED
  MPI_Recv(&value, 1, MPI_INT, 3 - status.MPI_SOURCE, 7, WORLD, IGNORE);
#else
  MPI_Recv(&value, 1, MPI_INT, 2, 7, WORLD, IGNORE);  // here: race
#endif
}

// A barrier does not wait for messages that were sent before it.
static void across_barrier(void) {
  if (rank == 1) MPI_Send(&rank, 1, MPI_INT, 0, 0, WORLD);
  MPI_Barrier(WORLD);
  if (rank == 2) MPI_Send(&rank, 1, MPI_INT, 0, 0, WORLD);
  for (int i = 1; i < 3 && rank == 0; ++i) {
    MPI_Recv(&value, 1, MPI_INT, MPI_ANY_SOURCE, 0, WORLD, IGNORE);
    if (value != i) exit(3);
  }
}

static void in_order(void) {
  for (int i = 0; i < 20; ++i)
    if (rank > 0) MPI_Send(&i, 1, MPI_INT, 0, i % 3, WORLD);
  for (int sender = 1, last = -1; sender < 3 && rank == 0; ++sender, last = -1)
    for (; last < 19; last = value) {
      MPI_Recv(&value, 1, MPI_INT, sender, MPI_ANY_TAG, WORLD, IGNORE);
      printf("got %d\n", value);
      if (value <= last) exit(3);
    }
}

// The put is complete only at the origin when the message announces it.
static void flushes_locally(void) {
  MPI_Win win;
  MPI_Win_create(&value, sizeof value, 1, MPI_INFO_NULL, WORLD, &win);
  MPI_Win_lock_all(0, win);
  if (rank == 1) {
    MPI_Put(&rank, 1, MPI_INT, 0, 0, 1, MPI_INT, win);
    MPI_Win_flush_local(0, win);
    MPI_Send(NULL, 0, MPI_INT, 0, 0, WORLD);
  } else if (rank == 0) {
    MPI_Recv(NULL, 0, MPI_INT, 1, 0, WORLD, IGNORE);
    MPI_Win_sync(win);
    if (value != 1) exit(3);
  }
  MPI_Win_unlock_all(win);
  MPI_Win_free(&win);
}

static void seeded_by_clock(void) {
  const long second = time(NULL);
  MPI_Barrier(WORLD);
  printf("rank %d decided %ld\n", rank, second);
}

static void polls_for_ten_seconds(void) {
  for (const double begin = MPI_Wtime(); MPI_Wtime() - begin < 10;)
    MPI_Iprobe(MPI_ANY_SOURCE, 0, WORLD, &value, IGNORE);
  printf("waited %.1f\n", MPI_Wtime());
}
static void polls_by_cpu_time(void) {
  while (clock() < CLOCKS_PER_SEC) MPI_Iprobe(MPI_ANY_SOURCE, 0, WORLD, &value, IGNORE);
}
static void polls_forever(void) {
  while (!value) MPI_Iprobe(MPI_ANY_SOURCE, 0, WORLD, &value, IGNORE);
}
static void sleeps(void) {
  if (rank == 0) sleep(50);
  MPI_Barrier(WORLD);
}

static void truncates(void) {
  if (rank == 1) MPI_Send(large, 3, MPI_INT, 0, 0, WORLD);
  if (rank == 0) MPI_Recv(large, 2, MPI_INT, 1, 0, WORLD, IGNORE);  // here: truncates
  MPI_Barrier(WORLD);
}
static void two_roots(void) {
  MPI_Bcast(&value, 1, MPI_INT, rank == 2 ? 2 : 0, WORLD);  // here: two_roots
}
static void short_broadcast(void) { MPI_Bcast(large, rank == 0 ? 1 : 2, MPI_INT, 0, WORLD); }
static void same_buffers(void) { MPI_Reduce(&value, &value, 1, MPI_INT, MPI_SUM, 0, WORLD); }
static void only_root(void) {
  if (rank == 0) MPI_Bcast(&value, 1, MPI_INT, 0, WORLD);  // here: only_root
}
static void not_finalized(void) {
  if (rank == 1) exit(0);
  MPI_Barrier(WORLD);
}
static void abort_with(int code) {
  if (rank == 1) MPI_Abort(WORLD, code);  // here: aborts
  sleep(1000);
}
static void aborts(void) { abort_with(7); }
static void aborts_with_zero(void) { abort_with(0); }
static void crashes(void) {
  if (rank == 1) abort();
  MPI_Barrier(WORLD);
}
static void opens_file(void) {
  MPI_File file;
  if (rank == 0) MPI_File_open(MPI_COMM_SELF, "x", MPI_MODE_RDONLY, MPI_INFO_NULL, &file);  // here: opens_file
  MPI_Barrier(WORLD);
}

static void unreceived(void) {
  if (rank == 0) MPI_Send(&value, 1, MPI_INT, 1, 0, WORLD);
}

static void left_receive(void) {
  MPI_Request request;
  if (rank == 2) MPI_Irecv(&value, 1, MPI_INT, 0, 3, WORLD, &request);
}

static void early_ready_send(void) {
  if (rank == 0) MPI_Rsend(&value, 1, MPI_INT, 1, 0, WORLD);
  if (rank != 1) return;
  sleep(1);
  MPI_Recv(&value, 1, MPI_INT, 0, 0, WORLD, IGNORE);
}

static void buffered_send(void) {
  static char space[sizeof large + MPI_BSEND_OVERHEAD];
  static int is_attached;
  if (!is_attached++) MPI_Buffer_attach(space, sizeof space);
  MPI_Bsend(large, 2000, MPI_INT, (rank + 1) % 3, 0, WORLD);
}
static void receive_large(void) { MPI_Recv(large, 2000, MPI_INT, (rank + 2) % 3, 0, WORLD, IGNORE); }
static void detach(void) {
  void* address;
  MPI_Buffer_detach(&address, &value);
}
static void overflows_buffer(void) { buffered_send(), buffered_send(), receive_large(), receive_large(); }
static void detaches_early(void) { buffered_send(), detach(), receive_large(); }
static void reuses_buffer(void) {
  for (int round = 0; round < 5; ++round) buffered_send(), receive_large(), MPI_Barrier(WORLD);
  detach();
}

static void watches_clock(void) {
  long reads = 0;
  while (MPI_Wtime() < 20) ++reads;
  if (reads > 2000000 || MPI_Wtime() > 20.1) abort();
}

static void waits_for_many(void) {
  static MPI_Request requests[2000];
  for (int i = 0; rank == 0 && i < 2000; ++i) MPI_Irecv(large + i, 1, MPI_INT, 1, i, WORLD, requests + i);
  for (int i = 0; rank == 1 && i < 1999; ++i) MPI_Send(&i, 1, MPI_INT, 0, i, WORLD);
  if (rank == 0) MPI_Waitall(2000, requests, MPI_STATUSES_IGNORE);
}

int main(int argc, char** argv) {
  MPI_Init(&argc, &argv);
  MPI_Comm_rank(WORLD, &rank);
#define CASE(name) \
  if (strcmp(argv[1], #name) == 0) return name(), MPI_Finalize()
  CASE(cycle);
  CASE(wrong_tag);
  CASE(small_sends);
  CASE(large_sends);
  CASE(sends_to_itself);
  CASE(flushes_locally);
  CASE(short_broadcast);
  CASE(same_buffers);
  CASE(race);
  CASE(across_barrier);
  CASE(in_order);
  CASE(seeded_by_clock);
  CASE(polls_for_ten_seconds);
  CASE(polls_by_cpu_time);
  CASE(polls_forever);
  CASE(sleeps);
  CASE(truncates);
  CASE(two_roots);
  CASE(only_root);
  CASE(not_finalized);
  CASE(aborts);
  CASE(aborts_with_zero);
  CASE(crashes);
  CASE(opens_file);
  CASE(unreceived);
  CASE(left_receive);
  CASE(early_ready_send);
  CASE(overflows_buffer);
  CASE(detaches_early);
  CASE(reuses_buffer);
  CASE(watches_clock);
  CASE(waits_for_many);
  return 2;
}
