faultline_test(recording check)
