package desk_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/host/web/webtest"
)

// sendAction fills in the form of an action with pairs of name and value, and returns the text of the next page.
func sendAction(t *testing.T, tab webtest.Tab, action string, pairs ...string) string {
	t.Helper()
	script := fmt.Sprintf(`const form = document.querySelector('form[action="/do/%s"]');`, action)
	for i := 0; i < len(pairs); i += 2 {
		script += fmt.Sprintf(`Object.assign(form.elements[%q], {value: %q, checked: true});`, pairs[i], pairs[i+1])
	}
	return leads(t, tab, script+`form.querySelector('.buttons button, .action-bar button').click()`)
}

// followChecked follows a link, and checks the page in both languages.
func followChecked(t *testing.T, tab webtest.Tab, link, english string) {
	t.Helper()
	leads(t, tab, fmt.Sprintf(`document.querySelector('a[href*="/%s"]').click()`, link))
	for _, want := range []string{english, ""} {
		has(t, link, leads(t, tab, `document.querySelector('[name=lang]').click()`), want)
		fits(t, tab)
	}
	picture(t, tab, link)
}

func TestDoctorRegistersTwinsAndRecordsLifeEvents(t *testing.T) {
	tab, at := open(t).sits()
	var text string
	for range 2 {
		webtest.Open(t, tab, at+"/identity/register")
		text = sendAction(t, tab, "identity.register", "name", "岑示乙之女", "sex", "2", "birth", "2001年")
	}
	has(t, "the twin", text, "可能已经登记过", "我核对过，是另一个人")
	fits(t, tab)
	picture(t, tab, "twins")
	sendAction(t, tab, "identity.register", "another", "true")
	has(t, "registered", leads(t, tab, `document.querySelector('.tabs [href$="/registration"]').click()`), "2001", "估计日期")
	leads(t, tab, `document.querySelector('.tabs a').click()`)
	today := time.Now().In(care.Zone)
	due := today.AddDate(0, 3, 0)
	followChecked(t, tab, "pregnancy", "Due date")
	text = sendAction(t, tab, "identity.pregnancy", "status", "pregnant", "until", due.Format("2006年1月2日"))
	has(t, "pregnant", text, "妊娠中", due.Format(time.DateOnly))
	picture(t, tab, "pregnant")
	followChecked(t, tab, "endings", "Moves and death")
	followChecked(t, tab, "move", "New station")
	has(t, "moved", sendAction(t, tab, "identity.move", "home", "v01", "address", "示范县新村8号"), "示范县")
	followChecked(t, tab, "death", "Date of death")
	has(t, "deceased", sendAction(t, tab, "identity.death", "date", today.Format(time.DateOnly)), "已登记死亡")
	fits(t, tab)
	picture(t, tab, "deceased")
	followChecked(t, tab, "death", "Retract")
	has(t, "retracted", sendAction(t, tab, "identity.retract-death"), "登记迁居")
}

func TestDoctorReleasesAWithheldNote(t *testing.T) {
	r := open(t)
	tab, at := r.sits()
	order := protocol.Order{Actor: care.Machine("setup"), Action: "test.seed", Purpose: care.ForCare, Lane: protocol.Clinical}
	_, err := r.store.Do(t.Context(), order, func(tx protocol.Tx) error { // the list omits patients without consent
		consent := protocol.Draft{Ref: care.ConsentRef("p1", care.ConsentHealth), Subject: "p1"}
		_, err := care.Write(tx, care.ConsentKind, consent, &care.Consent{Person: "p1", Purpose: care.ConsentHealth, Given: true})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	webtest.Open(t, tab, at+"/record/new/p1")
	fits(t, tab)
	text := sendAction(t, tab, "record.write", "complaint", "咳嗽", "illness", "在结核病医院食堂工作", "allergies", "无",
		"findings", "咽红", "diagnosis", "感冒", "plan", "多喝水")
	has(t, "saved", text, "病历已保存，暂不上传")
	has(t, "the work list", leads(t, tab, `location.href = '/'`), "有一项待办，请打开查看")
	leads(t, tab, `location.href = '/identity/find'`)
	followChecked(t, tab, "withheld", "awaiting review")
	followChecked(t, tab, "protection", "withheld")
	has(t, "opened", sendAction(t, tab, "privacy.open-special", "why", "复核是否误判"), "词或代码：结核")
	fits(t, tab)
	picture(t, tab, "review")
	has(t, "released", sendAction(t, tab, "record.release", "why", "只是工作单位"), "病历签名")
	followChecked(t, tab, "protection", "not specially protected")
}
