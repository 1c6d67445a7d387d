faultline_test(protocols check)  # some cases use the checkers
