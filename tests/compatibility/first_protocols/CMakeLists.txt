cmake_minimum_required(VERSION 4.4)
project(first_protocols LANGUAGES CXX)
find_package(faultline REQUIRED)
faultline_program(first_protocols protocols.cpp)
