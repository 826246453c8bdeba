<?xml version="1.0" encoding="UTF-8"?>
<MCCI_IN000002UV01 ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107090000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="MCCI_IN000002UV01"/>
 <processingCode code="P"/>
 <processingModeCode/>
 <acceptAckCode code="AL"/>
 <receiver typeCode="RCV">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="HOSPITAL"/></id></device>
 </receiver>
 <sender typeCode="SND">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device>
 </sender>
 <acknowledgement typeCode="AA">
  <targetMessage><id root="2.16.156.10011.2.5.1.1" extension="bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"/></targetMessage>
  <acknowledgementDetail><text value="成功"/></acknowledgementDetail>
 </acknowledgement>
</MCCI_IN000002UV01>
