bool is_actor = scenario.machines.empty();
