bool is_actor = scenario.machines.empty();  // bad: system-kind
bool is_slow = options.has_real_programs;  // bad: system-kind
bool is_native = nodes::runs_on_machine(file);  // bad: system-kind
