faultline_test(scenarios check)
faultline_slow_cases(scenarios)
