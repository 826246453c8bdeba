package care_test

import (
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	_ "xiangyi/protocol/care/serviceregistry" // registers the field tables
)

func TestWhoIsNotClearedSeesLess(t *testing.T) {
	who := protocol.Value(`{"address":"广东省惠州市博罗县石坝镇示例村 3 号","birth":"1952-03-09","document":{"number":"990101195203091225","type":"01"},"fromNewerSoftware":"x","keys":["zhangming","张明"],"name":"张示例","phone":"13800138000","sex":"2"}`)
	for cleared, want := range map[care.Level]map[string]string{
		3: {"name": "张**", "document.number": "9901**********1225", "phone": "138****8000", "birth": "1952", "address": "广东省惠州市博罗县石坝镇***", "keys[]": "***", "sex": "2", "fromNewerSoftware": "***"},
		4: {"name": "张示例", "document.number": "990101195203091225", "phone": "13800138000", "birth": "1952-03-09", "fromNewerSoftware": "***"},
	} {
		said, err := care.Tell(care.KindResident, who, cleared)
		if err != nil || len(said) != 10 {
			t.Fatalf("%d fields, %v", len(said), err)
		}
		for _, s := range said {
			if text, ok := want[s.Path]; ok && (s.Text != text || s.Less != (cleared == 3 && s.Path != "sex" || s.Path == "fromNewerSoftware")) {
				t.Errorf("level %d reads %s as %q (less: %v), want %q", cleared, s.Path, s.Text, s.Less, text)
			}
		}
	}
}

func TestNobodyReadsASecretByTheirRole(t *testing.T) {
	secret := protocol.Value(`{"factor":{"secret":"JBSWY3DP"},"hash":"abc","holder":"e01"}`)
	for _, r := range care.AllRoles {
		said, err := care.Tell("credential", secret, care.Clearance(r))
		if err != nil {
			t.Fatal(err)
		}
		if r != care.System && (said[0].Text != "***" || said[1].Text != "***") {
			t.Errorf("a %s reads %+v", r, said)
		}
	}
}

func TestAFieldThatNobodyListedIsNamed(t *testing.T) {
	for value, want := range map[string]string{
		`{"name":"示例","document":{"type":"01"}}`: "",
		`{"document":{"issuer":"x"}}`:            "document.issuer",
		`{"name":"示例","bank":"6200"}`:            "bank",
	} {
		if got := care.Unlisted(care.KindResident, protocol.Value(value)); got != want {
			t.Errorf("%s: %q, want %q", value, got, want)
		}
	}
	if care.Unlisted("of-a-test", protocol.Value(`{"x":1}`)) != "" {
		t.Error("a kind without rows was judged")
	}
}

func TestAPassportShowsLessThanAnIdentityCard(t *testing.T) {
	for number, want := range map[string]string{"990101195203091225": "9901**********1225", "E12345645": "E******45", "H1234567": "H*****67"} {
		d := care.Document{Type: "03", Number: number}
		if got := d.Masked(); got != want {
			t.Errorf("%s: %s, want %s", number, got, want)
		}
		said, err := care.Tell(care.KindResident, protocol.Value(`{"document":{"number":"`+number+`"}}`), 3)
		if err != nil || said[0].Text != want {
			t.Errorf("the data ledger shows %+v, %v", said, err)
		}
	}
}
