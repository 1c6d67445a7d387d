cmake_minimum_required(VERSION 4.4)
project(reference LANGUAGES CXX)
find_package(faultline REQUIRED)
faultline_program(reference_examples register.cpp hooks.cpp traits.cpp)

find_package(Catch2 2.13 REQUIRED)
add_executable(election_test election_test.cpp)
target_link_libraries(election_test PRIVATE faultline::faultline Catch2::Catch2WithMain)
