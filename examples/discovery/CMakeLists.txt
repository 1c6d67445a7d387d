cmake_minimum_required(VERSION 4.4)
project(discovery LANGUAGES CXX)
find_package(faultline REQUIRED)
faultline_program(discovery discovery.cpp)
