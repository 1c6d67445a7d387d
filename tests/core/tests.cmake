faultline_test(core sim)
faultline_slow_cases(core)
