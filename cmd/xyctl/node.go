package main

import (
	"xiangyi/cloud/archive"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol"
)

// nodeFile is what is read here of a node's configuration; the node knows the rest.
type nodeFile struct {
	Node  string `json:"node"`
	Dir   string `json:"dir" is:"file"`
	Raft  string `json:"raft"`
	Ops   string `json:"ops"`
	Peers []struct {
		ID   string `json:"id"`
		Raft string `json:"raft"`
	} `json:"peers"`
	Secrets string           `json:"secrets" is:"file"`
	Safe    boot.Safe        `json:"safe"`
	Sites   []protocol.Site  `json:"sites"`
	Backups archive.Settings `json:"backups"`
}

func readNode(path string) (f nodeFile, err error) {
	return f, boot.Look(path, &f)
}
