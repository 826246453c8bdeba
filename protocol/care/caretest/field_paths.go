package caretest

import (
	"reflect"

	"xiangyi/protocol/care/dictionary"
)

// PathsOf lists the fields of a record's type, as the ledger names them.
func PathsOf(record any) (paths []string) {
	dictionary.Walk(record, func(path string, _ reflect.Type) { paths = append(paths, path) })
	return paths
}
