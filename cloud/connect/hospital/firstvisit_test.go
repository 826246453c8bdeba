package hospital

import (
	"log/slog"
	"slices"
	"strings"
	"testing"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/records/documentreference"
	"xiangyi/protocol/care/serviceregistry"
)

// documentVillage has the whole roster and one resident. filed lists her valid documents at the station.
func documentVillage(t *testing.T) (v *village, filed func() []string) {
	v = &village{t: t, World: caretest.New(t, serviceregistry.Services()...)}
	v.station = v.Station("v01")
	var id care.ID
	v.station.Look(func(r protocol.Reader) error { id = r.PersonID("01", wang); return nil })
	v.station.Register(id, care.Person{Name: residentNames[wang]}, care.ConsentBasic, care.ConsentHealth)
	v.Settle()
	v.inbox = &Inbox{InboxConfig: InboxConfig{
		Organisation: "c1", Engine: v.County().Engine, Store: v.County().Model, Now: v.Now, Log: slog.New(slog.DiscardHandler),
	}}
	return v, func() (out []string) {
		v.station.Look(func(r protocol.Reader) error {
			q := documentreference.HospitalDocumentsByPerson.For(id)
			found, err := caretest.Collect[documentreference.HospitalDocument](r, q)
			for _, f := range found {
				if d := f.Value; !d.Withdrawn {
					out = append(out, strings.Join([]string{d.Type, d.Code, d.Diagnosis, d.Text}, " "))
				}
			}
			return err
		})
		slices.Sort(out)
		return out
	}
}

// mdm is discharge summary D1, with pairs of texts replaced.
func mdm(replace ...string) string {
	return strings.NewReplacer(replace...).Replace(msh("MDM^T02^MDM_T02", "M1", "UNICODE UTF-8") +
		"EVN||20291102090000\r" +
		"PID|1||" + wang + "^^^MPS^NI||王样例\r" +
		"DG1|1||I10^高血压^I10\r" +
		"TXA|1|DS|TX|20291101||||||||D1|||||AU\r" +
		"OBX|1|TX|^医嘱||低盐||||||F\r")
}

func TestFirstVisitDocumentsReachTheStation(t *testing.T) {
	v, filed := documentVillage(t)
	v.send("AA", mdm(), mdm(), mdm("D1", "D2", "|DS|", "|C0002|"), mdm("D1", "D3", "|DS|", "|9^入院记录|"),
		mdm("D1", "D4", "|DS|", "|门诊诊断证明书|"))
	const rest = " I10 高血压 医嘱：低盐"
	if got := filed(); !slices.Equal(got, []string{"certificate" + rest, "discharge" + rest, "inpatient" + rest, "outpatient" + rest}) {
		t.Errorf("filed %q", got)
	}
}

func TestDocumentVersionsArriveInAnyOrder(t *testing.T) {
	for name, tc := range map[string]struct {
		later string
		want  []string
	}{
		"edited":    {mdm("T02", "T08", "20291102", "20291103") + "OBX|2|TX|^医嘱||戒烟", []string{"discharge I10 高血压 医嘱：低盐\n戒烟"}},
		"replaced":  {mdm("T02", "T10", "D1|", "D2|D1", "低盐", "戒酒"), []string{"discharge I10 高血压 医嘱：戒酒"}},
		"cancelled": {mdm("T02", "T11"), nil},
	} {
		for _, order := range [][]string{{mdm(), tc.later}, {tc.later, mdm()}} {
			v, filed := documentVillage(t)
			if v.send("AA", order...); !slices.Equal(filed(), tc.want) {
				t.Errorf("%s: filed %q", name, filed())
			}
		}
	}
}

func TestUnusableDocumentIsRefused(t *testing.T) {
	v, filed := documentVillage(t)
	v.send("AE", mdm(wang, zhang), mdm("|DS|", "|OP|"), mdm("|AU", "|IP"), mdm("D1", ""),
		mdm("TXA", "ZXA"), mdm("20291101", "x"), mdm("T02", "T10"), mdm("低盐", strings.Repeat("长", 12000)),
		mdm("DG1", "ZG1", "1|TX|", "1|ED|"))
	if got := filed(); got != nil {
		t.Errorf("filed %q", got)
	}
	v.send("AA", mdm("低盐", strings.Repeat("长", 11900)))
}
