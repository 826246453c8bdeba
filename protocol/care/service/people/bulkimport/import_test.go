package bulkimport_test

import (
	"fmt"
	"testing"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/caretest"
	"xiangyi/protocol/care/service/people/bulkimport"
	"xiangyi/protocol/care/service/people/identity"
)

func TestCountyImportsForAllVillages(t *testing.T) {
	c := newCounty(t)
	lines := []string{
		"姓名|身份证号|行政村|联系电话|档案编号|医保类型|是否签约|签约到期日",
		"何示福|" + number(1) + "|青石村|0750-5550101|99010110120100001|城乡居民医保|是|2031/12/31",
		"何示禄|" + number(2) + "|竹溪村委会||||否|",
		"何示寿|" + number(3) + "|V02||||不详|",
		"何示喜|" + number(4) + "|别的村|||||",
	}
	i := c.bring(lines...)
	equal(t, "results", i.results(), "added added added village-unknown")
	for n, want := range map[int]string{
		1: "v01,07505550101,99010110120100001,城乡居民医保,signed,2031-12-31",
		2: "v02,,,,unsigned,",
		3: "v02,,,,,",
	} {
		_, p := c.person(n)
		got := fmt.Sprintf("%s,%s,%s,%s,%s,%s", p.Home, p.Landline, p.RecordNumber, p.InsuranceType, p.Contract, p.ContractUntil)
		equal(t, p.Name, got, want)
	}
	again := c.bring(lines...)
	equal(t, "the same list's import", again.id, i.id)
	page := caretest.Show[bulkimport.ImportPage](c.County(), operator, bulkimport.ViewImport, bulkimport.ImportQuery{Import: i.id})
	equal(t, "counts", page.Counts, bulkimport.Counts{Added: 3, Refused: 1})
	equal(t, "imports", len(caretest.Show[bulkimport.ImportsPage](c.County(), operator, "roll.imports", form{}).Table.Rows), 1)
	c.County().Refused("no-such-import", doctor, bulkimport.ActWithdraw, bulkimport.ImportQuery{Import: i.id})
	c.bring(lines[:2]...)
	listed := caretest.Show[bulkimport.ImportsPage](c.County(), operator, "roll.imports", form{}).Table.Rows
	equal(t, "imports of two lists", len(listed), 2)
	equal(t, "rows of the latest", listed[0].Cells[3].Text, "1")
}

func TestDoctorImportsOnlyTheirOwnVillage(t *testing.T) {
	c := newCounty(t)
	c.bring("姓名|身份证号|所属村站", "何示禄|"+number(2)+"|v02")
	i := c.bringAt(c.County(), doctor, "residents", "姓名|身份证号|电话|所属村站",
		"何示禄|"+number(2)+"|13800138000|", "何示寿|"+number(3)+"||v02")
	equal(t, "in the portal", i.results(), "other-village other-village")

	c.station.Cut()
	i = c.bringAt(c.station, doctor, "residents", historyHeads, anticoagulated())
	equal(t, "offline", i.results(), "added")
	equal(t, "offline history", history(summaryAt(c.station, c.id(1))), "A:青霉素 C:2型糖尿病 C:高血压 M:华法林 M:苯磺酸氨氯地平片")
	equal(t, "withdrawal", c.withdrawAt(c.station, doctor, i), bulkimport.Withdrawal{Removed: 1})
	c.station.Restore()
	c.Settle()
	_, p := c.person(1)
	equal(t, "unlisted", p.Unlisted(), true)
}

func TestSecondImportUpdatesOnlyWhatNobodyEntered(t *testing.T) {
	c := newCounty(t)
	const heads = "姓名|身份证号|电话|地址|户号|村民小组|过敏史"
	c.station.Do(doctor, "identity.register", form{"name": "何示禄", "number": number(2), "address": "村口"})
	c.Settle()
	c.bring(heads, "何示福|"+number(1)+"|13800138001|一号|01|一组|青霉素", "何示寿|"+number(3)+"|||||")
	c.station.Do(doctor, "identity.contact", identity.Contact{Person: c.id(1), Address: "医生改的"})
	c.Settle()
	i := c.bring(heads, "何示福|"+number(1)+"|13800138001|二号|02||", "何示禄|"+number(2)+"|13800138002|村尾|||")
	equal(t, "results", i.results(), "updated updated")
	equal(t, "differences", fmt.Sprint(i.plans[0].Changed, i.plans[0].Kept, i.plans[1].Changed, i.plans[1].Kept),
		"[户号] [手机号 住址] [手机号] [住址]")
	details := func(n int) string {
		_, p := c.person(n)
		return fmt.Sprintf("%s,%s,%s,%s,%s", p.Home, p.Phone, p.Address, p.Household, p.Group)
	}
	equal(t, "imported, then edited", details(1), "v01,,医生改的,02,一组")
	equal(t, "registered by hand", details(2), "v01,13800138002,村口,,")
	equal(t, "missing from the second list", details(3), "v01,,,,")
	equal(t, "allergy after a blank cell", history(summaryAt(c.station, c.id(1))), "A:青霉素")

	c.withdraw(i)
	equal(t, "withdrawn update", details(1), "v01,,医生改的,01,一组")
	equal(t, "withdrawn phone", details(2), "v01,,村口,,")
}

func TestDifferentIdentityGoesToTheVillageDoctor(t *testing.T) {
	c := newCounty(t)
	const heads = "姓名|身份证号|电话|过敏史"
	c.bring(heads, "何示福|"+number(1)+"||", "何示禄|"+number(2)+"||", "何示禄|"+number(5)+"||")
	_, twin := c.person(5)
	equal(t, "a namesake on the same list", twin.Name, "何示禄")
	second := []string{heads, "何示富|" + number(1) + "|13800138009|青霉素", "何示禄|" + number(3) + "||磺胺"}
	equal(t, "results", c.bring(second...).results(), "disputed disputed")
	equal(t, "tasks", fmt.Sprint(c.openTasks()), "[import-identity import-identity]")
	equal(t, "history before the answer", history(summaryAt(c.station, c.id(1))), "")

	c.station.Cut()
	for _, n := range []int{1, 2, 5} {
		for _, claim := range caretest.Show[bulkimport.DisputePage](c.station, doctor, "roll.dispute", form{"person": c.id(n)}).Claims {
			in := form{}
			for _, f := range claim.Answers[min(n-1, 1)].Fields {
				in[f.Name] = f.Value
			}
			c.station.Do(doctor, "roll.decide-row", in)
		}
	}
	c.station.Restore()
	c.Settle()
	_, p := c.person(1)
	equal(t, "name and phone", p.Name+p.Phone, "何示福")
	equal(t, "accepted", history(summaryAt(c.County(), c.id(1))), "A:青霉素")
	equal(t, "rejected", history(summaryAt(c.County(), c.id(2)))+history(summaryAt(c.County(), c.id(5))), "")
	equal(t, "tasks after the answers", len(c.openTasks()), 0)
	equal(t, "asked again", c.bring(append(second, "何示寿|"+number(4)+"||")...).results(), "unchanged other-person added")
}

func TestDisputedSevereAllergyIsUrgent(t *testing.T) {
	c := newCounty(t)
	const heads = "姓名|身份证号|过敏史"
	c.bring(heads, "何示福|"+number(1)+"|", "何示禄|"+number(2)+"|")
	c.bring(heads, "何示富|"+number(1)+"|青霉素（过敏性休克）", "何示录|"+number(2)+"|青霉素（皮疹）")
	urgent := func() (people []care.ID) {
		c.station.Look(func(r protocol.Reader) error {
			found, err := care.All(r, care.TaskKind, care.OpenTasksOf(care.Doctor, ""))
			for _, f := range found {
				if f.Value.Now {
					people = append(people, f.Value.Person)
				}
			}
			return err
		})
		return people
	}
	equal(t, "tasks", len(c.openTasks()), 2)
	equal(t, "urgent", fmt.Sprint(urgent()), fmt.Sprint([]care.ID{c.id(1)}))

	in := form{}
	for _, f := range caretest.Show[bulkimport.DisputePage](c.station, doctor, "roll.dispute", form{"person": c.id(1)}).Claims[0].Answers[0].Fields {
		in[f.Name] = f.Value
	}
	c.station.Do(doctor, "roll.decide-row", in)
	c.Settle()
	equal(t, "urgent after the answer", len(urgent()), 0)
}

func TestWithdrawalKeepsWhatWasUsedAlsoOffline(t *testing.T) {
	c := newCounty(t)
	lines := []string{"姓名|身份证号|电话|过敏史"}
	for n := 1; n <= 4; n++ {
		lines = append(lines, fmt.Sprintf("示例%d|%s|1380013800%d|青霉素", n, number(n), n))
	}
	first := c.bring(lines...)
	c.bring(lines[0], lines[4]) // a later list repeats the fourth
	c.consent(c.id(1))
	c.station.Cut()
	c.note(c.id(2))
	c.Settle()
	equal(t, "withdrawal", c.withdraw(first), bulkimport.Withdrawal{Removed: 3, Kept: 1})
	c.station.Restore()
	c.Settle()
	for n, want := range map[int]string{1: "v01 13800138001 A:青霉素", 2: "v01 13800138002 A:青霉素", 3: "  ", 4: "v01 13800138004 A:青霉素"} {
		id, p := c.person(n)
		s := summaryAt(c.station, id)
		s.Conditions = nil
		equal(t, p.Name, fmt.Sprint(p.Home, " ", p.Phone, " ", history(s)), want)
		equal(t, p.Name+" is unlisted", p.Unlisted(), n == 3)
	}

	again := c.bring(lines...)
	equal(t, "the withdrawn list again", again.results(), "unchanged unchanged added unchanged")
	equal(t, "it is another import", again.id != first.id, true)
	c.withdraw(again)
	c.station.Do(doctor, "identity.register", form{"name": "示例三", "number": number(3)})
	c.Settle()
	id, p := c.person(3)
	equal(t, "registered by hand", fmt.Sprint(p.Home, p.Imported, history(summaryAt(c.station, id))), fmt.Sprint(p.Home, false, ""))
	equal(t, "home", p.Home, "v01")
}

func TestStationThatNeverHeldAWithdrawnResidentRegistersThem(t *testing.T) {
	c := newCounty(t)
	c.withdraw(c.bring("姓名|身份证号|所属村站", "何示福|"+number(1)+"|v02"))
	c.Advance(time.Hour)
	c.station.Do(doctor, "identity.register", form{"name": "何示福", "number": number(1), "phone": "13800138001"})
	c.Settle()
	_, p := c.person(1)
	equal(t, "the county's record", fmt.Sprint(p.Home, " ", p.Phone, " ", len(p.Keys) > 0), "v01 13800138001 true")
	equal(t, "tasks", fmt.Sprint(c.openTasks()), "[]")
}

func TestResidentWithoutDocumentIsNotTakenForTheHolderOfOne(t *testing.T) {
	const heads = "姓名|身份证号|证件类型|性别|出生日期|健康档案编号|过敏史"
	const recordNumber = "99010110120100001"
	for name, tt := range map[string]struct{ row, result, history string }{
		"no document":        {"何示福||无证件|男|1950-03-07||青霉素", "disputed", ""},
		"same record number": {"何示福||无证件|男|1950-03-07|" + recordNumber + "|青霉素", "updated", "A:青霉素"},
		"number added later": {"何示福|" + number(1) + "|无证件|男|1950-03-07||青霉素", "updated", "A:青霉素"},
	} {
		for _, sheet := range []string{"residents", "histories"} {
			t.Run(sheet+"/"+name, func(t *testing.T) {
				c := newCounty(t)
				c.bring(heads, "何示福|"+number(1)+"||||"+recordNumber+"|")
				equal(t, "result", c.bringAt(c.County(), operator, sheet, heads, tt.row).results(), tt.result)
				equal(t, "the holder's history", history(summaryAt(c.County(), c.id(1))), tt.history)
				equal(t, "the doctor is asked", len(c.openTasks()) == 1, tt.result == "disputed")
			})
		}
	}
}
