// A node that makes the mistake that its last argument names, such as "loop".
package main

import (
	"bufio"
	"fmt"
	"os"
	"strings"
)

func main() {
	lines := bufio.NewScanner(os.Stdin)
	lines.Scan()
	switch os.Args[len(os.Args)-1] {
	case "exit":
		os.Exit(3)
	case "panic":
		panic("a mistake")
	case "loop":
		for {
		}
	case "nonsense":
		fmt.Println("hello")
	case "flood":
		for {
			fmt.Print(strings.Repeat("x", 1<<20))
		}
	}
	lines.Scan()
}
