package web

import "xiangyi/protocol"

// ClockWrong is the warning of a station whose clock the county has found wrong.
func ClockWrong() *protocol.Refusal {
	return protocol.Refuse("clock-wrong", "本机时钟不准，已改用县中心的时间。请联系运维校准；校准前不能直接约号。")
}

// ClockUnchecked is the warning of a station that doubts its clock and has not heard the county's time.
func ClockUnchecked() *protocol.Refusal {
	return protocol.Refuse("clock-unchecked", "本机时钟可能不准，页面上的日期和年龄是推算的，请当面核对日期和药品有效期。联网后会自动与县中心对时；在此之前不能直接约号。")
}

// DateUnconfirmed is the desk's warning while the date waits for staff to confirm it.
const DateUnconfirmed = "本站的日期尚未核对。请重新登录，对照手机核对日期。"
