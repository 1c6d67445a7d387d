faultline_test(scenarios check)
