// The etcd of go.mod, because neither Debian nor conda-forge has a release with the fixes.
package main

import (
	"os"

	"go.etcd.io/etcd/server/v3/etcdmain"
)

func main() { etcdmain.Main(os.Args) }
