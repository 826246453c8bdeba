package connecttest

import (
	"bytes"
	"testing"

	"xiangyi/cloud/connect/fhir"
	"xiangyi/protocol/care"
)

func TestTheCommonPseudonymIsAnExtraIdentifierForNamedClients(t *testing.T) {
	// printf 01:990101195003071028 | openssl mac -digest SM3 -macopt hexkey:0707…07 HMAC
	const want = "bb72d79b5b269a1d1276415f50a565b515ab85a5c1d8ada2bbfbf0356e82add8"
	f := setUp(t)
	other := f.approve(f.register("other", "", "patients"), care.ByDuty)
	path := f.search(f.demo, 1, "Patient")[0].path()
	f.contains(f.expect(f.demo, 200, path), "!identifier")

	f.pseudonyms = &fhir.Pseudonyms{Key: bytes.Repeat([]byte{7}, 32), Clients: []string{f.demo.ID}}
	f.restart(f.dir)
	f.contains(f.expect(f.demo, 200, path), "sid/common-pseudonym/", want, "!"+card.Number)
	all, _ := f.export(f.demo, "$export?_type=Patient")
	f.contains(all, want)
	f.contains(f.expect(other, 200, path), "!identifier")

	f.pseudonyms.Key[0]++
	f.contains(f.expect(f.demo, 200, path), "sid/common-pseudonym/", "!"+want)
}
