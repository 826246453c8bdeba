package main

import (
	"cmp"
	"fmt"
	"os/exec"

	"xiangyi/cloud/cluster"
	"xiangyi/cmd/internal/boot"
	"xiangyi/protocol/host/keystore"
)

// lectureHall is the "lectures" section of the configuration, see docs/reference/advice.md#lectures.
type lectureHall struct {
	FFmpeg  string `json:"ffmpeg"`
	Samples bool   `json:"samples"`
}

// tvChannel is the "tv" section.
type tvChannel struct {
	Listen string        `json:"listen"`
	TLS    boot.TLSFiles `json:"tls"`
}

func (f *file) lectures(key *keystore.Key) (c cluster.LectureConfig, err error) {
	c.Samples, c.TV = f.Lectures.Samples, f.TV.Listen
	if f.Lectures.FFmpeg != "" {
		if c.FFmpeg, err = exec.LookPath(f.Lectures.FFmpeg); err != nil {
			return c, fmt.Errorf("configuration: lectures.ffmpeg: %w", err)
		}
	}
	if f.TV.TLS.Cert != "" {
		f.TV.TLS.CA = cmp.Or(f.TV.TLS.CA, f.TLS.CA)
		if c.TVTLS, err = f.TV.TLS.Config(key); err != nil {
			return c, fmt.Errorf("configuration: tv.tls: %w", err)
		}
	}
	return c, nil
}
