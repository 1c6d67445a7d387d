faultline_test(core sim)
