// Package loopback hands out ports for programs that listen only later. Ports come in reserved blocks, so that counties
// and tests that run side by side never choose the same one.
package loopback

import (
	"errors"
	"math/rand/v2"
	"net"
	"strconv"
	"sync"
)

// Ports lie below the range that systems use for outgoing connections: a station that is down for a second must find
// its port free when it comes back.
const (
	lowest  = 20000
	highest = 32000
)

// blockSize is how many consecutive ports are reserved together. A county with three nodes uses about 75.
const blockSize = 120

var errNoPort = errors.New("no free port between 20000 and 32000")

// Block is a range of ports. Its first stays bound until Close, which marks the range as taken.
type Block struct {
	marker    net.Listener
	next, end int
}

// Reserve takes a block that nobody else has.
func Reserve() (*Block, error) {
	for _, i := range rand.Perm((highest - lowest) / blockSize) {
		first := lowest + i*blockSize
		if !unused(first + 2) { // a kept county listens here, and has reserved nothing
			continue
		}
		marker, err := net.Listen("tcp", Address(first))
		if err != nil {
			continue
		}
		return &Block{marker: marker, next: first + 1, end: first + blockSize}, nil
	}
	return nil, errNoPort
}

// Next returns an address of the block that nobody listens on, each once.
func (b *Block) Next() (string, error) {
	for b.next < b.end {
		port := b.next
		b.next++
		if unused(port) {
			return Address(port), nil
		}
	}
	return "", errNoPort
}

// Close releases the block.
func (b *Block) Close() error { return b.marker.Close() }

// held are the blocks of Free. They stay reserved until the process ends.
var held struct {
	sync.Mutex
	blocks []*Block
}

// Free returns n addresses that nobody listens on. It is safe for concurrent use.
func Free(n int) (addresses []string, err error) {
	held.Lock()
	defer held.Unlock()
	for i := 0; len(addresses) < n; {
		if i == len(held.blocks) {
			block, err := Reserve()
			if err != nil {
				return nil, err
			}
			held.blocks = append(held.blocks, block)
		}
		address, err := held.blocks[i].Next()
		if err != nil { // that block is used up
			i++
			continue
		}
		addresses = append(addresses, address)
	}
	return addresses, nil
}

// Address is host:port on 127.0.0.1.
func Address(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

func unused(port int) bool {
	l, err := net.Listen("tcp", Address(port))
	if err != nil {
		return false
	}
	return l.Close() == nil
}
