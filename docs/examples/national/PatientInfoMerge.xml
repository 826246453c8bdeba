<?xml version="1.0" encoding="UTF-8"?>
<PRPA_IN201304UV02 ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107090000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="PRPA_IN201304UV02"/>
 <processingCode code="P"/>
 <processingModeCode/>
 <acceptAckCode code="AL"/>
 <receiver typeCode="RCV">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="PLATFORM"/></id></device>
 </receiver>
 <sender typeCode="SND">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device>
 </sender>
 <controlActProcess classCode="CACT" moodCode="EVN">
  <subject typeCode="SUBJ">
   <registrationEvent classCode="REG" moodCode="EVN">
    <statusCode code="active"/>
    <subject1 typeCode="SBJ">
     <patient classCode="PAT">
      <id><item root="2.16.156.10011.2.5.1.4" extension="p1"/></id>
      <statusCode code="active"/>
      <effectiveTime><any value="20300107090000"/></effectiveTime>
      <patientPerson>
       <id><item root="2.16.156.10011.1.3" extension="990101195003071028"/></id>
       <idCategory code="01" codeSystem="2.16.156.10011.2.3.1.1" codeSystemName="身份证件类别代码表">
        <displayName value="居民身份证"/>
       </idCategory>
       <name><item><part value="石大妹"/></item></name>
      </patientPerson>
     </patient>
    </subject1>
    <custodian typeCode="CST">
     <assignedEntity classCode="ASSIGNED">
      <id><item root="2.16.156.10011.1.4" extension="XIANGYI-01"/></id>
      <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name><item><part value="乡医"/></item></name></assignedPerson>
     </assignedEntity>
    </custodian>
    <replacementOf typeCode="RPLC">
     <priorRegistration classCode="REG" moodCode="EVN">
      <statusCode code="obsolete"/>
      <subject1 typeCode="SBJ">
       <priorRegisteredRole classCode="PAT"><id><item root="2.16.156.10011.2.5.1.4" extension="p2"/></id></priorRegisteredRole>
      </subject1>
     </priorRegistration>
    </replacementOf>
   </registrationEvent>
  </subject>
 </controlActProcess>
</PRPA_IN201304UV02>
