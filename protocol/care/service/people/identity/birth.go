package identity

import (
	"strconv"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/idnumber"
	"xiangyi/protocol/codec/normal"
)

const maxAge = 150

// parseBirthOrAge is parseBirth for what a doctor types. In an imported list, 62 may be a year.
func parseBirthOrAge(text string, now time.Time) (day, estimate string, err error) {
	if born, estimate, ok := birthAtAge(text, now); ok {
		return born.Format(time.DateOnly), estimate, nil
	}
	return parseBirth(text, now)
}

// parseBirth reads a day, a month or a year. For the latter two, estimate is what was given and day is the middle of
// the part of it that has passed, so that ages can still be computed.
func parseBirth(text string, now time.Time) (day, estimate string, err error) {
	date, err := normal.Date(text)
	start := date.Start(care.Zone)
	if err != nil || start.After(now) || start.Before(now.AddDate(-maxAge, 0, 0)) {
		return "", "", protocol.Refuse("birth-form", "请填写出生日期，例如 1952-03-09；记不清可以只填 1952 或 1952-03").OnField("birth")
	}
	end := start
	switch date.Precision() {
	case normal.YearPrecision:
		end, estimate = start.AddDate(1, 0, 0), date.String()
	case normal.MonthPrecision:
		end, estimate = start.AddDate(0, 1, 0), date.String()
	}
	return start.Add(min(end.Sub(start), now.Sub(start)) / 2).Format(time.DateOnly), estimate, nil
}

// matchNumber refuses a sex or birth date that the identity number contradicts: it may be a relative's number.
func (in Registration) matchNumber(n idnumber.Number, now time.Time) error {
	sex, _ := sexOf(in.Sex)
	date, err := normal.Date(in.Birth)
	otherSex := (sex == "1" || sex == "2") && sex != n.Sex().Code()
	otherBirth := !normal.Blank(in.Birth) && (err != nil || !strings.HasPrefix(n.Birth().String(), date.String()))
	if born, _, isAge := birthAtAge(in.Birth, now); isAge {
		otherBirth = !nearYear(born.Format(time.DateOnly), n)
	}
	if otherSex || otherBirth {
		return protocol.Refuse("number-contradicts", "身份证号与所填的性别或出生日期不符，请核对是不是本人的号码").OnField("number")
	}
	return nil
}

// nearYear reports whether an estimated birth date can be that of the identity number.
func nearYear(birth string, n idnumber.Number) bool {
	year, _ := strconv.Atoi(birth[:len("2006")])
	return max(year-n.Birth().Year, n.Birth().Year-year) <= maxYearError
}
