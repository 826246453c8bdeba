package privacy_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/screen"
	"xiangyi/protocol/care/service/oversight/privacy"
)

func TestNoNewUseBeginsWithoutAssessmentAndTwoPeople(t *testing.T) {
	w, v01, _ := village(t)
	county := w.County()
	told := func() bool {
		w.Settle()
		page := caretest.Show[privacy.NoticePage](v01, protocol.Actor{Role: care.Visitor, Terminal: "v01-k1"}, "privacy.notice", nil)
		return slices.ContainsFunc(page.Who.Rows, func(r screen.SummaryRow) bool { return r.Value == "示范检验公司：样本编号" })
	}
	partner := privacy.NewUse{Partner: true, Title: "示范检验公司", Data: "样本编号", Why: "送检血样", Until: "2031-01-01"}
	county.Refused("ground-missing", supervisor, "privacy.register", partner)
	partner.Ground = care.Ground(care.ConsentHealth)
	county.Refused("contract-missing", supervisor, "privacy.register", partner)
	partner.Contract = "示范-2030-1"
	use := county.Do(supervisor, "privacy.register", partner).About.ID
	county.Refused("not-assessed", guard, "privacy.admit", privacy.Named{Use: use})
	county.Refused("measures-missing", supervisor, "privacy.assess", privacy.Assessment{Use: use, Risk: "编号可能和人对上"})
	county.Do(supervisor, "privacy.assess", privacy.Assessment{Use: use, Risk: "编号可能和人对上", Measures: "不给姓名，半年换一次编号"})
	alone := supervisor
	alone.Role = care.Security
	county.Refused("two-people", alone, "privacy.admit", privacy.Named{Use: use})
	if told() {
		t.Error("people are told of what nobody approved")
	}
	county.Do(guard, "privacy.admit", privacy.Named{Use: use})
	if !told() {
		t.Error("a partner works with people's data, and nobody is told")
	}
	county.Refused("words-missing", supervisor, "privacy.end", privacy.Ending{Use: use})
	county.Do(supervisor, "privacy.end", privacy.Ending{Use: use, Words: "对方已经删除"})
	if told() {
		t.Error("it ended, and still stands there")
	}
	county.Refused("use-ended", guard, "privacy.admit", privacy.Named{Use: use})
}

// tasks lists what stands open about a partner, for a role.
func tasks(w *caretest.World, role care.Role) (out []string) {
	w.Chores()
	w.County().Look(func(r protocol.Reader) error {
		found, err := caretest.Collect[care.Task](r, care.TasksByFor.Where(string(role), "open"))
		for _, f := range found {
			if f.Value.Reason == "partner" {
				out = append(out, f.Value.Words)
			}
		}
		return err
	})
	return out
}

func TestAPartnerGetsNothingWithoutContractAndAssessment(t *testing.T) {
	w, _, _ := village(t)
	county := w.County()
	county.Do(care.Machine("connect"), "delivery.join", map[string]any{"to": []care.ID{care.Hospital}})
	may := func() (code protocol.Code) {
		county.Look(func(r protocol.Reader) error {
			if refusal, refused := protocol.AsRefusal(care.MayGive(r, care.Hospital)); refused {
				code = refusal.Code
			}
			return nil
		})
		return code
	}
	expect := func(code protocol.Code, role care.Role, says string) {
		t.Helper()
		if got := may(); got != code {
			t.Errorf("the hospital may get data: %q, want %q", got, code)
		}
		if got := tasks(w, role); says == "" && len(got) != 0 || says != "" && (len(got) != 1 || !strings.Contains(got[0], says)) {
			t.Errorf("the %s is asked %q, want %q", role, got, says)
		}
	}
	until := func(days int) string { return w.Now().AddDate(0, 0, days).Format(time.DateOnly) }
	expect("partner-unknown", care.Supervisor, "没有登记合作方")
	in := privacy.NewUse{To: care.Hospital, Title: "示例县医院", Data: "姓名和证件号", Why: "认得来看病的人", Ground: care.Ground(care.ConsentBasic), Contract: "示例-1", Until: until(100)}
	county.Do(supervisor, "privacy.register", in)
	county.Refused("use-known", supervisor, "privacy.register", in)
	county.Do(supervisor, "privacy.assess", privacy.Assessment{Use: care.Hospital, Risk: "泄露", Measures: "专线"})
	expect("partner-not-approved", care.Security, "还没有批准")
	county.Do(guard, "privacy.admit", privacy.Named{Use: care.Hospital})
	expect("", care.Security, "")
	w.Advance(60 * 24 * time.Hour)
	expect("", care.Supervisor, "请续签")

	county.Do(supervisor, "privacy.assess", privacy.Assessment{Use: care.Hospital, Risk: "泄露", Measures: "专线，每年检查", Contract: "示例-2", Until: until(400)})
	if got := may(); got != "" {
		t.Errorf("while the renewal waits for approval: %q", got)
	}
	w.Advance(41 * 24 * time.Hour)
	expect("partner-not-approved", care.Security, "还没有批准")
	county.Do(guard, "privacy.admit", privacy.Named{Use: care.Hospital})
	expect("", care.Supervisor, "")
	county.Do(guard, "privacy.withdraw", privacy.Ending{Use: care.Hospital, Words: "对方发生泄露"})
	expect("assessment-withdrawn", care.Supervisor, "影响评估已撤回")
	county.Refused("not-assessed", guard, "privacy.admit", privacy.Named{Use: care.Hospital})
	county.Do(supervisor, "privacy.end", privacy.Ending{Use: care.Hospital, Words: "对方已经删除"})
	expect("partner-ended", care.Supervisor, "合作已经停止")
	in.Until = until(300)
	county.Do(supervisor, "privacy.register", in) // they begin again
	w.Advance(3 * 366 * 24 * time.Hour)
	page := caretest.Show[privacy.RegisterPage](county, supervisor, "privacy.uses", nil)
	if len(page.Table.Rows) != 3 || page.Table.Rows[2].Cells[5].Text != "泄露" {
		t.Errorf("after three years the assessments are %+v", page.Table.Rows)
	}
	if page.Partners.Rows[0].Cells[1].Mark.Text != "已暂停" || page.Partners.Rows[0].Cells[1].Note == "" {
		t.Errorf("the page says of the hospital %+v", page.Partners.Rows)
	}
}

func TestTheOfficerStandsWherePeopleRead(t *testing.T) {
	w, v01, _ := village(t)
	w.County().Refused("phone-wrong", supervisor, "privacy.officer", care.Officer{Name: "示例办公室", Phone: "转分机"})
	w.County().Do(supervisor, "privacy.officer", care.Officer{Name: "示例办公室", Phone: "0000-000000"})
	w.Settle()
	page := caretest.Show[privacy.NoticePage](v01, protocol.Actor{Role: care.Visitor, Terminal: "v01-k1"}, "privacy.notice", nil)
	if !slices.ContainsFunc(page.Who.Rows, func(r screen.SummaryRow) bool { return r.Value == "示例办公室 0000-000000" }) {
		t.Errorf("at the kiosk it says %+v", page.Who.Rows)
	}
}
