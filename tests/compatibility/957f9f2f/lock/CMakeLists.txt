cmake_minimum_required(VERSION 3.25)
project(lock LANGUAGES CXX)
find_package(faultline REQUIRED)
faultline_program(lock lock.cpp)
