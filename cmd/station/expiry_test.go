package main

import (
	"testing"

	"xiangyi/cmd/internal/boot/boottest"
)

func TestEveryConfiguredCertificateIsListed(t *testing.T) {
	boottest.EveryCertificateIsListed(t, &file{}, "gm.cert", "mqtts.cert")
}
