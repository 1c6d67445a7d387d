faultline_test(recording check)
faultline_slow_cases(recording)
