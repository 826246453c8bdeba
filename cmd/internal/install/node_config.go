package install

import (
	"xiangyi/cloud/archive"
	"xiangyi/cmd/internal/boot"
)

// NodeConfig is the part of cloud.json that installation reads.
type NodeConfig struct {
	Node
	Dir     string            `json:"dir" is:"file"`
	Secrets string            `json:"secrets" is:"file"`
	CAKey   string            `json:"caKey" is:"file"`
	TLS     boot.TLSFiles     `json:"tls"`
	GM      boot.GM           `json:"gm"`
	Pages   boot.TLSFiles     `json:"pages"`
	Safe    boot.Safe         `json:"safe"`
	Backups archive.Settings  `json:"backups"`
	Trial   bool              `json:"trial"`
	SMSDir  string            `json:"smsDir"`
	Demo    map[string]string `json:"demo"`

	path string // of the file
}

// ReadNodeConfig reads the configuration at path.
func ReadNodeConfig(path string) (f NodeConfig, err error) {
	err = boot.Look(path, &f)
	f.path = path
	return f, err
}

// KeyFiles lists the node's own private keys. Some names may be empty.
func (f *NodeConfig) KeyFiles() []string {
	return []string{f.Secrets, f.CAKey, f.TLS.Key, f.GM.Key, f.GM.ExchangeKey, f.GM.CAKey}
}

// EditConfig changes the configuration of the installed node.
func (m Machine) EditConfig(edit func(config map[string]any)) error {
	var config map[string]any
	if err := boot.Look(m.Config(Cloud), &config); err != nil {
		return err
	}
	edit(config)
	return m.writeConfig(Cloud, config)
}
