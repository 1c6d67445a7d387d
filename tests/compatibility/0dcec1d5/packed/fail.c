void _start(void) { __asm__ volatile("syscall" : : "a"(60), "D"(1)); /* exit(1) */ }
