if(FAULTLINE_PLANTED)
  add_subdirectory(planted)
  area_needs(test_planted faultline-planted)
endif()
