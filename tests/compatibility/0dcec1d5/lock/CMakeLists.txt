cmake_minimum_required(VERSION 4.4)
project(lock LANGUAGES CXX)
find_package(faultline REQUIRED)
faultline_program(lock lock.cpp)
