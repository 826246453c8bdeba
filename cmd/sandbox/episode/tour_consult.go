package episode

import (
	"errors"

	"xiangyi/cmd/sandbox/peer/hospital"
	"xiangyi/cmd/sandbox/stand"
	"xiangyi/cmd/sandbox/story"
)

const internistName = "曾内科"

// openCase submits the open request form, and pays for the case.
func (j *journey) openCase(action string, values fields) {
	j.then(func() error {
		if err := j.e.request(j.ctx, j.channel, j.address, action, values); err != nil {
			return err
		}
		return j.show(j.e.page(j.ctx, j.channel, casePath(j.e.current())))
	})
	j.pay()
}

func (j *journey) consult() string {
	j.click("图文问诊", internistName)
	j.openCase("consult.ask", fields{"text": complaint, "allergies": "无"})
	j.then(func() error {
		photo, err := noisePhoto(200)
		if err != nil {
			return err
		}
		return j.e.sendFile(j.ctx, j.channel, "photo", photo)
	})
	j.then(func() error { return j.e.accept(j.ctx, internist, j.id()) })
	j.then(func() error { return j.e.receivesFiles(j.ctx, internist, "image/jpeg") })
	j.then(func() error { _, err := j.e.answer(j.ctx, j.channel); return err })
	return "paid; the doctor got text and photo, answered and closed; the resident read the note and answered the survey"
}

func (j *journey) bloodCount() hospital.Report {
	return stand.BloodCount(j.e.Card(), "LAB-"+j.channel, hospital.UTF8)
}

func (j *journey) readReport() string {
	report := j.bloodCount()
	j.then(func() error { return j.e.tellHospital(j.ctx, "/report", report) })
	j.press("report.open", report.Service.Name)
	for _, item := range report.Items {
		j.sees(item.Name, item.Value)
	}
	return "the hospital's blood count was read and " + j.keepReport(report)
}

// keepReport prints the open report at the kiosk, or saves it on the phone, and checks the copy.
func (j *journey) keepReport(report hospital.Report) (how string) {
	if j.channel == kiosk {
		j.then(func() error { return j.e.PrintReport(j.ctx, &j.page, report) })
		return "printed"
	}
	j.fill("report.save", nil)
	j.then(func() error { return story.CheckReportPDF(j.ctx, j.page.Body, report) })
	return "saved as a PDF"
}

func (j *journey) interpretReport() (detail string) {
	j.click(j.bloodCount().Service.Name, "请医生解读", internistName)
	j.openCase("consult.interpret", fields{"text": "这个要紧吗"})
	j.then(func() error { return j.e.accept(j.ctx, internist, j.id()) })
	j.then(func() (err error) { detail, err = j.e.interpret(j.ctx, j.channel); return err })
	return "requested and paid; " + detail
}

func (j *journey) renew() string {
	j.then(func() error { return j.e.discharge(j.ctx, "DS-"+j.channel) })
	j.open("/consult/doctors/prescription") // the first page would go on with the doctor of the other channel's renewal
	j.click(internistName)
	j.sees("原发性高血压")
	values := fields{"text": renewalText, "allergies": "无"}
	documents := j.form("consult.renew", "").Choices("documents")
	j.then(func() error {
		if len(documents) == 0 {
			return errors.New("the discharge summary cannot be attached")
		}
		values["documents"] = documents[0]
		return nil
	})
	j.openCase("consult.renew", values)
	r := renewal{id: j.id()}
	j.then(func() error { return r.assess(j.ctx, j.e, "5") })
	j.staffDoes(internist, "/consult/conclude/"+r.id, "consult.close", nil)
	j.then(func() error { return j.e.sign(j.ctx, pharmacist, "prescription", r.rx) })
	j.sees()
	j.clickTo("/prescription/read/" + r.rx)
	j.sees("请选取药地点")
	j.clickTo(placesPath(r.rx))
	j.press("prescription.choose", j.pharmacy)
	j.sees("请缴药费", "取药码")
	j.pay()
	j.sees("可以取药了", "取药码")
	j.then(func() error { return j.e.dispense(j.ctx, j.dispenser, nil) })
	j.open("/prescription/read/"+r.rx, "已取药")
	return "found eligible, signed by doctor and pharmacist, paid, and collected once at " + j.pharmacy
}
