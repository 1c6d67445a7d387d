add_subdirectory(renamed)
area_needs(test_renamed)
