package identity

import (
	"strconv"
	"testing"
	"time"

	"xiangyi/protocol/care"
)

func TestAnAgeGivesAnEstimatedBirthDate(t *testing.T) {
	now := time.Date(2030, 9, 20, 9, 0, 0, 0, care.Zone)
	for typed, want := range map[string][2]string{
		"62岁": {"1968-03-20", "1968"}, "６２": {"1968-03-20", "1968"}, "62 周岁": {"1968-03-20", "1968"},
		"8个月": {"2030-01-05", "2030-01"}, "3岁半": {"2027-03-20", "2027-03"}, "1岁3个月": {"2029-06-05", "2029-06"},
		"两岁": {"2028-03-20", "2028"}, "半岁": {"2030-03-05", "2030-03"}, "20天": {"2030-08-31", "2030-08"},
		"1952-03-09": {"1952-03-09", ""}, "0岁8个月": {"2030-01-05", "2030-01"},
		"": {}, "0": {}, "195": {}, "200岁": {}, "8月": {}, "-3": {}, "岁": {}, "0岁": {},
	} {
		day, estimate, err := parseBirthOrAge(typed, now)
		if [2]string{day, estimate} != want || (err == nil) != (day != "") {
			t.Errorf("%q gives %s, %s, %v", typed, day, estimate, err)
		}
	}
}

func TestAnIdentityNumberReplacesAnAge(t *testing.T) {
	w, v01, _ := countyWith(t)
	number, err := care.CardNumber(movingCard.Number, w.Now(), "number")
	if err != nil {
		t.Fatal(err)
	}
	in := Registration{Name: movingCard.Name, Sex: number.Sex().Code(), Birth: strconv.Itoa(w.Now().Year()-number.Birth().Year+1) + "岁"}
	id := v01.Do(doctor, "identity.register", in).About.ID
	p := personAt(t, v01, id)
	if strconv.Itoa(p.Age(w.Now()))+"岁" != in.Birth || p.BirthText() != p.Birth[:4]+"（估计）" {
		t.Errorf("%s is kept as %s", in.Birth, p.BirthText())
	}
	v01.Do(doctor, "identity.edit", Correction{Person: id, Name: p.Name, Sex: p.Sex, Birth: p.KnownBirth(), Number: movingCard.Number})
	if p = personAt(t, v01, id); p.BirthText() != number.Birth().String() {
		t.Errorf("with the number: %s", p.BirthText())
	}
	v01.Refused("number-contradicts", doctor, "identity.register", Registration{Name: "莫示", Birth: "3岁", Number: SampleCards()[3].Number})
	v01.Refused("birth-form", doctor, "identity.register", Registration{Name: "莫示", Sex: "1", Birth: "62", Listed: true})
}
