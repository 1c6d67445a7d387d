faultline_test(run cli SLOW)
link_command_line(test_run)
