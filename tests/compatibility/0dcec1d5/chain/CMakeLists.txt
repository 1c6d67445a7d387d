cmake_minimum_required(VERSION 4.4)
project(chain LANGUAGES CXX)
find_package(faultline REQUIRED)
faultline_program(chain chain.cpp)
